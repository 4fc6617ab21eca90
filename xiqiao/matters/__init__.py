"""办事: matters that go through steps, each with a deadline, a responsible unit and a result.

A villager's streetlight, a decision by 四议两公开 and an important matter of an 经济社 are a `Matter` each. They
differ in their track, a list of steps that the office edits like any other rule. `steps` finds the next steps, and
`actions` does them. `reports` stores reports (微实事), `accepting` accepts them, and `joining` joins those about the
same thing.

`projects` is the office's list of 重点项目, which are matters of one track.

`acts` lists what else people do to a matter. Printed papers are in `village_papers` and `project_papers`.
"""
