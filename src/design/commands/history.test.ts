import { describe, expect, it } from 'vitest';
import { message } from '../model/message.ts';
import { emptyTopology } from '../model/topology.ts';
import { emptyHistory, historyLimit, recordEdit, redo, undo } from './history.ts';

const documents = Array.from({ length: 6 }, (_, n) => emptyTopology(`v${n}`));
const documentAt = (n: number) => documents[n]!;
const stepLabel = (name: string) => message({ en: name });

describe('history', () => {
  it('merges consecutive edits with one key into a step with the last label', () => {
    let history = recordEdit(emptyHistory, documentAt(0), stepLabel('a'), 'name:h1');
    history = recordEdit(history, documentAt(1), stepLabel('ab'), 'name:h1');
    expect(history.past).toEqual([{ topology: documentAt(0), label: stepLabel('ab') }]);
    history = recordEdit(history, documentAt(2), stepLabel('x'), 'name:h2');
    history = recordEdit(history, documentAt(3), stepLabel('y'));
    history = recordEdit(history, documentAt(4), stepLabel('z'));
    expect(history.past.map(({ topology }) => topology)).toEqual([
      documentAt(0),
      documentAt(2),
      documentAt(3),
      documentAt(4),
    ]);
  });

  it('does not join across an undo', () => {
    const first = recordEdit(emptyHistory, documentAt(0), stepLabel('a'), 'k');
    const other = recordEdit(first, documentAt(1), stepLabel('b'));
    const back = undo(other, documentAt(2))!;
    expect(back.topology).toBe(documentAt(1));
    const again = recordEdit(back.history, back.topology, stepLabel('c'), 'k');
    expect(again.past).toHaveLength(2);
    expect(again.future).toEqual([]);
  });

  it('moves back and forth and returns the label', () => {
    const history = recordEdit(
      recordEdit(emptyHistory, documentAt(0), stepLabel('one')),
      documentAt(1),
      stepLabel('two'),
    );
    const back = undo(history, documentAt(2))!;
    expect([back.topology, back.label]).toEqual([documentAt(1), stepLabel('two')]);
    const forth = redo(back.history, back.topology)!;
    expect([forth.topology, forth.label]).toEqual([documentAt(2), stepLabel('two')]);
    expect(forth.history).toEqual(history);
    expect(redo(forth.history, forth.topology)).toBeUndefined();
    expect(undo(emptyHistory, documentAt(0))).toBeUndefined();
  });

  it('forgets the oldest steps beyond its limit', () => {
    let history = emptyHistory;
    for (let n = 0; n < historyLimit + 5; n += 1)
      history = recordEdit(history, documentAt(0), stepLabel(`${n}`));
    expect(history.past).toHaveLength(historyLimit);
    expect(history.past[0]?.label).toEqual(stepLabel('5'));
  });
});
