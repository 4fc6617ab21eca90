/* 记录会议 without an event has one draft name for all meetings of a unit. Drafts that were offered there, and neither
   restored nor discarded, wait in a chain of `earlier` records. They outlive the saving of another meeting. */
(() => {
  'use strict';

  const drafts = window.xiqiao.drafts;

  const isShared = (name) => /^meeting:new:\d*$/.test(name);

  /* Return the draft that waits behind this one. Input that the user replaced with 恢复 does not wait. */
  const behind = ({ earlier }) => (earlier && earlier.isReplaced ? behind(earlier) : earlier);

  const textOf = ({ values }) => String(values.text || '').trim();

  /* Return a chain without the drafts that have this text: it was pasted again instead of being restored. */
  const withoutText = (draft, text) => {
    if (!draft || !text) return draft;
    const earlier = withoutText(behind(draft), text);
    return textOf(draft) === text ? earlier : { ...draft, earlier };
  };

  /* Delete the draft of a saved form, and put the next one in its place. `isWaiting` guards that one against a second
     confirmation of the same press. */
  const finish = async (name) => {
    const record = isShared(name) && await drafts.read(name);
    const next = record && (record.isWaiting ? record : withoutText(behind(record), textOf(record)));
    return next ? drafts.write({ ...record, earlier: null, ...next, isWaiting: true }) : drafts.remove(name);
  };

  drafts.waiting = { isShared, behind, finish };
})();
