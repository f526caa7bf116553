package shop;

import org.springframework.data.mongodb.core.index.Indexed;
import org.springframework.data.mongodb.core.mapping.Document;

@Document
record Customer(String id, @Indexed(unique = true) String email) {}
