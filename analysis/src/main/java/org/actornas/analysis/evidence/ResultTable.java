package org.actornas.analysis.evidence;

import java.util.List;

/**
 * A table with which a problem begins {@code nas show}, the page and the report.
 *
 * @param name names the table in addresses and files
 * @param caption explains the columns
 * @param head the headings of the columns. The first column has the headings of the rows
 */
public record ResultTable(
    String name, String title, String caption, List<String> head, List<List<String>> rows) {}
