expect: satisfied
