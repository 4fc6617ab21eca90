"""The office's part of the score: 党建办录入, 加分 and 减分 of all stations in one grid."""
