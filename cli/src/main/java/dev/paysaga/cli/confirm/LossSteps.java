package dev.paysaga.cli.confirm;

/** What to do after a loss, for the work order REQUESTS_LOST. The page docs/operate/recovery.md has the same steps. */
public final class LossSteps {

    public static final String TEXT = """
            Access and spending are suspended; ./paysaga confirm lists them. \
            (1) Revoke the API keys and remove the operators that were revoked or removed in that time. Confirm the others. \
            (2) Repeat that time's changes to webhook endpoints, their secrets and Stripe accounts. Confirm those. \
            (3) From your shop's records, open that time's accounts again. Then send its deposits, stock receipts and stock adjustments, with their original numbers. \
            (4) Confirm the withdrawals, send the lost ones again, and then block and close the accounts that were blocked or closed. Only then confirm the wallet payments. \
            (5) Send the lost wallet orders, wallet refunds and cancellations again. If their wallet was blocked later, unblock it meanwhile. \
            (6) Each lost card payment has a work order of its own. Do not charge those payers again. \
            Card captures and refunds come back from the provider by themselves. Correct the stock for lost card orders. \
            (7) Personal data that was erased in that time is back. Erase it again. \
            (8) A work order that is open again may already have been paid out, so check your bank account before you pay anyone. \
            (9) Create that time's API keys and operators again, and import its bank statements again. \
            (10) Close this work order with "Accept as is" (WRITE_OFF), and run ./paysaga reconcile.""";

    private LossSteps() {}
}
