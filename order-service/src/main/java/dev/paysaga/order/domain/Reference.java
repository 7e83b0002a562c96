package dev.paysaga.order.domain;

/** What a merchant's orders with one {@code reference} have in common. */
public record Reference(String merchantId, String name) {}
