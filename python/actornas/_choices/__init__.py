"""Searches the choices that a model declares with actornas.nn."""
