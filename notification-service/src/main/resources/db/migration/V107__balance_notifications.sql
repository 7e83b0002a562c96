-- Not valid: existing rows satisfy the stricter check that is dropped.
alter table notifications
    drop constraint notifications_kind_check,
    add constraint notifications_kind_check
        check (case when refund_no is null then kind in ('OrderPaid', 'OrderClosed', 'OrderAuthorized', 'OrderProcessing')
                    else kind in ('OrderRefunded', 'OrderRefundFailed', 'OrderCaptureFailed', 'OrderDisputed', 'OrderReviewed',
                                  'OrderBalanceChanged') end) not valid;
