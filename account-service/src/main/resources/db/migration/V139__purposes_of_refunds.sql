-- Card.Purposes; null without refunds. Not a part of the card's JSON, from which a replica of release 0.5.0 would drop it.
alter table card_payments add column purposes jsonb;
