import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { topology } from '../testing/topology-builder.ts';
import { designReviewMarkdown } from './review-report.ts';

it('has the notes in a document, as text', () => {
  const design = topology()
    .stacked(1)
    .with((document) => {
      document.notes = [
        { id: 'a', text: 'For the board\n# <script>' },
        { id: 'b', text: 'On loan\n| until May', on: 'host-m1' },
      ];
    })
    .build();
  const report = designReviewMarkdown(indexTopology(design), 'en');
  expect(report).toContain('For the board');
  expect(report).toMatch(/\| master-1 +\| On loan \\\| until May +\|/);
  expect(report).not.toMatch(/^# <|[^\\]<script>/m);
});
