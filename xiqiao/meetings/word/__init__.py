"""The parts of the Word format that reading minutes needs: elements, styles, lists, fields and symbols."""
