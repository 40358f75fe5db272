import { readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { isRunningCluster } from '../../design/model/provenance/running-cluster.ts';
import { listedUnknownFacts, isUnknown } from '../../design/model/provenance/unknown-facts.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { haproxyFile } from '../../testing/imports/imported.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

const perMaster = (line: (n: number) => string): string => [1, 2, 3].map(line).join('\n');

it.each([
  ['haproxy.cfg', true, haproxyFile()],
  ['inventory.ini', true, `[masters]\n${perMaster((n) => `m${n} ansible_host=10.0.0.1${n}`)}`],
  ['hosts.csv', false, `name,role,address\n${perMaster((n) => `m${n},master,10.0.0.1${n}`)}`],
  ['drawing.mmd', false, `flowchart TB\n${perMaster((n) => `lb[HAProxy] --> m${n}[master-${n}]`)}`],
])('no order of answers changes whether %s is a running cluster: %s', async (file, runs, text) => {
  writeFileSync(file, text);
  await runCli(`import ${file} -o ${file}.json`);
  const read = parseTopology(JSON.parse(readFileSync(`${file}.json`, 'utf8')));
  if (!read.ok) throw new Error(`${file} was not imported`);
  const finished = countCases();
  await fc.assert(
    fc.property(fc.array(fc.nat(), { minLength: 14, maxLength: 14 }), (choices) => {
      let design = read.topology;
      for (const choice of choices) {
        const index = indexTopology(design);
        const answers = listedUnknownFacts(design).flatMap(
          (fact) => questionOf(index, fact)?.answers ?? [],
        );
        design = runCommands(design, ...(answers[choice % answers.length]?.commands ?? []));
        expect(isRunningCluster(design)).toBe(runs);
      }
      if (design !== read.topology && !isUnknown(design, 'other-files')) finished(choices);
    }),
    { numRuns: 15 },
  );
});
