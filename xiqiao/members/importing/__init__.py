"""Import of the roster and of posts.

`importer` defines the roster's columns and runs these steps:

1. `matches` finds each row's branch and member, with the name indexes of `people`, and asks about near matches.
   `pairing` chooses among namesakes in one branch, and `refused_rows` finds the first day of a corrected row.
2. `changes` compares the row with that member, and builds the preview and the "plan", a JSON dict of what to write.
   `earlier_starts` explains in the preview whose first day in the branch moves back.
3. `rows` checks and writes the plans, with `moves` for transfers. Each row leaves a "trace", the data for undoing it.
4. Afterwards, `departures` and `kept_names` list what the user still has to enter by hand.
5. To undo the import, `withdrawals` removes the added members, and `rows` restores the updated ones.

`posts_importer` does all steps for a list of posts, and `post_levels` finds the unit to which a post belongs.
A "stay" is a `Fact` for a member's period in a branch or 党小组.
"""
