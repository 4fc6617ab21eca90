"""The office's part of the score: 党建办录入, 加分, 减分 and 统一核查项 of all stations in one grid."""
