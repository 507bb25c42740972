"""The instructors' pages of the question bank, which `lessons.item_bank` stores."""
