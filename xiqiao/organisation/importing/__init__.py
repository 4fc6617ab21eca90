"""Import of units, and the units that other lists name.

A list of units goes through `importer`, which defines the columns and writes the rows. `matches` finds each row's unit
or plans a new one, and `derived_facts` derives a missing short name, kind, form or parent from the full name.

Other lists only name units, and their importers build on `organisation.importers`:

1. organisation/listed_units.py finds the unit of a row or title, and higher_column.py narrows it to a village.
2. `new_units` proposes to create the unknown units of a roster or a list of places. `merged_units` and `predecessors`
   suggest an existing unit instead.
3. After confirmation, `establishing` creates the agreed units and `renaming` renames branches. Both can undo it.

A "plan" is a JSON dict of what to write, and a "trace" is the data for undoing it. A unit's "form" is its 组织形式,
such as 党委 or 党支部. Its "core" name lacks 中共, the town and the form: 樵东村 for 中共西樵镇樵东村总支部委员会.
"""
