import { describe, expect, it } from 'vitest';
import {
  failureMatrix,
  type FailureMatrix,
} from '../../../verdict/analysis/scenario/failure-matrix.ts';
import { matrixTable } from '../../../report/failure-matrix-table.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { topology } from '../../../testing/topology-builder.ts';
import {
  apiColumn,
  chosenRows,
  isLost,
  matrixRows,
  nextSorting,
  scenarioStepOf,
} from './matrix-rows.ts';

const index = indexTopology(
  topology().zones(3).stacked(3).loadBalancers(1).vip('10.0.0.100').build(),
);

function played(): FailureMatrix {
  const run = failureMatrix(index);
  let step = run.next();
  while (step.done !== true) step = run.next();
  return step.value;
}

const matrix = played();
const table = matrixTable(index, matrix, 'en');
const rows = matrixRows(matrix, table);
const any = { lostOnly: false, query: '', sorting: null };

describe('rows of the failure matrix', () => {
  it('have their texts, including the API state', () => {
    expect(rows).toHaveLength(matrix.rows.length);
    expect(table.head[apiColumn]).toBe('API');
    expect(rows[0]?.cells[0]).toBe('zone-a');
    expect(new Set(rows.map(({ key }) => key)).size).toBe(rows.length);
  });

  it('can be limited to failures that the API does not survive', () => {
    const lost = chosenRows(rows, { ...any, lostOnly: true }, 'en');
    expect(lost.length).toBeGreaterThan(0);
    expect(lost.every(isLost)).toBe(true);
    // The only load balancer is fatal, a single master is not.
    const ids = lost.map(({ failure }) => failure.id);
    expect(ids).toContain('lb1');
    expect(ids).not.toContain('m1');
  });

  it('are found by any of their texts', () => {
    const found = chosenRows(rows, { ...any, query: ' KEEPALIVED ' }, 'en');
    expect(found.map(({ failure }) => failure.id)).toEqual(['lb1:keepalived']);
  });

  it('are sorted by severity, and return to their original order', () => {
    const up = nextSorting(null, apiColumn);
    const worst = chosenRows(rows, { ...any, sorting: up }, 'en')[0];
    expect(worst?.failure.outcome.api).toBe('unavailable');
    const down = nextSorting(up, apiColumn);
    const best = chosenRows(rows, { ...any, sorting: down }, 'en')[0];
    expect(best?.failure.outcome.api).not.toBe('unavailable');
    expect(nextSorting(down, apiColumn)).toBeNull();
    expect(nextSorting(down, 0)).toEqual({ column: 0, descending: false });
    expect(chosenRows(rows, any, 'en')).toEqual(rows);
  });

  it('can be simulated as a step', () => {
    const isolated = rows.find(({ failure }) => failure.how === 'isolated');
    expect(isolated && scenarioStepOf(isolated.failure).action).toBe('cut');
    expect(rows[0] && scenarioStepOf(rows[0].failure)).toEqual({
      action: 'fail',
      targets: ['zone-a'],
    });
  });
});
