"""Times of day, spans of days, and errors of the clock."""
