package dev.example.bookshop;

import org.springframework.data.repository.CrudRepository;

interface Books extends CrudRepository<Book, String> {
    boolean existsByTitleAndIsbnNot(String title, String isbn);
}
