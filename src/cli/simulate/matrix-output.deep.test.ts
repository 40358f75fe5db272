import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { failureMatrixOutput } from './matrix-output.ts';

it.each([
  [3, [expect.stringContaining('The answer to an open question could change the results')]],
  [0, []],
])('says an open condition beside the CSV (%i zones)', (zones, expected) => {
  const design = topology().zones(zones).stacked(3).externalLoadBalancer([]).build();
  const logged: string[] = [];
  const environment = {
    readStandardInput: () => Promise.resolve(new Uint8Array()),
    print: () => undefined,
    log: (text: string) => void logged.push(text),
  };
  const { text } = failureMatrixOutput(indexTopology(design), 'csv', {
    language: 'en',
    environment,
  });
  expect(text).not.toContain('open question');
  expect(logged).toEqual(expected);
});
