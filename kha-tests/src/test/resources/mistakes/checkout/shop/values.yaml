image: registry.example.org/web:0
database: shop-db
