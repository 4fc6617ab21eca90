"""Buttons, days, numbers and QR codes as pages and sentences show them."""
