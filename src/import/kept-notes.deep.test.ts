import { describe, expect, it } from 'vitest';
import { limits, topologySchema } from '../design/model/topology.ts';
import { withExtrasInDescription } from './kept-notes.ts';

const topology = topologySchema.parse({
  apiVersion: 'quorate/v3',
  kind: 'Topology',
  metadata: { name: 'kept' },
});
const design = { name: 'kept', topology, elements: [], shapes: [], notes: [] };

describe('information without a place in the topology', () => {
  it('is listed once in the description, in the language of the user', () => {
    const { metadata } = withExtrasInDescription(
      { ...design, kept: ['Users', 'Users → LB', 'Users'] },
      'zh',
    );
    expect(metadata.description.split('\n').slice(1)).toEqual(['- Users', '- Users → LB']);
    expect(metadata.description).toMatch(/^导入/);
  });

  it('is shortened to the limit, with the number of the rest', () => {
    const kept = Array.from({ length: 500 }, (_, n) => `shape ${n} with a long name`);
    const { description } = withExtrasInDescription({ ...design, kept }, 'en').metadata;
    expect(description.length).toBeLessThanOrEqual(limits.text);
    expect(description).toMatch(/… \+\d+$/);
  });

  it('changes nothing if there is none', () => {
    expect(withExtrasInDescription({ ...design, kept: [] }, 'en')).toBe(topology);
  });
});
