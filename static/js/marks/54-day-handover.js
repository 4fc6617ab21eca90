/* Removes the offline copy when another judge's slip is scanned. Otherwise 开始评分 would open the previous judge's
   sheets from the cache, and on a weak network they would stay open. */
window.xiqiao.behaviour('day-handover', () => window.xiqiao.dayCopy.forget());
