image: registry.example.org/web:RELEASE
database: db
