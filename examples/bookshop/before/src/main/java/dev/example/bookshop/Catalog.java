package dev.example.bookshop;

import jakarta.validation.Valid;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.validation.BindingResult;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.server.ResponseStatusException;

/** A form that is bound to its entity. */
@Controller
@RequestMapping("/books/{isbn}")
class Catalog {
    private final Books books;

    Catalog(Books books) {
        this.books = books;
    }

    @InitBinder("book")
    void allowedFields(WebDataBinder binder) {
        binder.setAllowedFields("title");
    }

    @ModelAttribute
    Book book(@PathVariable String isbn, Model model) {
        model.addAttribute("isbn", isbn);
        return books.findById(isbn).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }

    @GetMapping
    String form() {
        return "book";
    }

    @PostMapping
    String rename(@Valid @ModelAttribute Book book, BindingResult errors) {
        if (books.existsByTitleAndIsbnNot(book.title, book.isbn)) {
            errors.rejectValue("title", "taken", "belongs to another book");
        }
        if (errors.hasErrors()) {
            return "book";
        }
        books.save(book);
        return "redirect:/books/{isbn}";
    }
}
