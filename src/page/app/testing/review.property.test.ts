import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { companyCount } from '../../../testing/reviews/company-list.ts';
import { reviewEdits, ReviewSession } from '../../../testing/reviews/review-session.ts';
import { lineOffers } from './line-offers.ts';

it('keeps what the user has typed through a review, and has a way out of each red verdict', async () => {
  const step = fc.tuple(fc.constantFrom(...reviewEdits), fc.nat(419));
  const steps = fc.array(step, { minLength: 10, maxLength: 25 });
  await fc.assert(
    fc.property(fc.nat(companyCount - 1), steps, (company, list) => {
      const session = new ReviewSession(company, lineOffers);
      for (const [edit, n] of list) session.step(edit, n);
      fc.pre(session.steps.length >= 5);
      expect(session.findings).toEqual([]);
    }),
    { numRuns: Number(process.env['QUORATE_FC_RUNS'] ?? 6) },
  );
});
