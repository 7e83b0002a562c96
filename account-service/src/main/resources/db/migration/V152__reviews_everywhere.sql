-- Fraud reviews are always published. Only replicas of 0.8.0 still read this table.
update card_defaults set reviews = true;
