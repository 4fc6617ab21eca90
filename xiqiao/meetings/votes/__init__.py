"""Votes (表决), elections (选举) and the grading of members (民主测评) at a meeting."""
