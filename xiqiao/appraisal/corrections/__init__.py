"""Corrections of places, units and accounts, which reach a round until its list is signed or published."""
