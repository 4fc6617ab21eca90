"""The demonstration township. Its invented people are entered by the actions of the application, and obey its rules."""
