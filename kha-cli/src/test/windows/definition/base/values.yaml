city: Köln
