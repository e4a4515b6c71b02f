#!/bin/sh
# Looks up the cell of architecture.json in a table, and prints its loss. The table is the first argument, or table.csv.
cell=$(tr -d ' \n' <architecture.json | sed -n 's/.*"decisions":\[\([0-9,]*\)\].*/\1/p' | tr , ' ')
sed -n "s/^$cell,\(.*\)/{\"loss\": \1}/p" "${1:-$(dirname "$0")/table.csv}"
