"""一轮评定: the rules, stages and panel of a round."""
