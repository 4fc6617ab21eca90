"""Resources of events: places (阵地), routes (红色线路) and lecturers (讲师); and the lessons of 党史大课堂.

A place or a lecturer belongs to a unit, a route to the town. A resource is closed (停用) with a reason and never
deleted, since past events refer to it.
"""
