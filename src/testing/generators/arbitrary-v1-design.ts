import * as fc from 'fast-check';
import { designFromPastedHosts } from '../edits/pasted-rows.ts';

const masters = [1, 2, 3].map((n) => `cp${n},10.0.0.${n},master+etcd\n`).join('');
const design = designFromPastedHosts(
  `name,ip,role\n${masters}wk1,10.0.0.4,worker\napi,10.0.0.9,kube-vip`,
);

/** Texts that `tracedValuesIn` finds. Most have a form that no pattern takes for a password. */
const tracedText = (start: string) =>
  fc
    .tuple(fc.constantFrom('', '/', '<', 'true ', 'on loan, '), fc.constantFrom(...'abc'))
    .map(([before, letter]) => `${before}zq${start}${letter}`);

const storedCells = (fact: string, column: string, start: string) =>
  fc
    .tuple(...design.hosts.map(() => fc.option(tracedText(start), { freq: 4 })))
    .map((all) =>
      all.flatMap((cell, at) =>
        cell ? { fact, element: design.hosts[at]!.id, column, cell } : [],
      ),
    );

const unknown = fc.tuple(
  storedCells('column', 'Node', 'nod'),
  storedCells('column', 'Login', 'log'),
  storedCells('in-service', 'Status', 'sta'),
  storedCells('in-service', 'Remark', 'rem'),
  storedCells('merged-cells', 'Owner', 'own'),
  storedCells('name-part', 'Name', 'nam'),
);

const leftOut = fc.array(
  fc.record({
    kind: fc.constantFrom('comment', 'guessed-shape', 'guessed-programs'),
    place: fc.constant('hosts:4'),
    about: tracedText('com'),
  }),
  { maxLength: 3 },
);

/** A `quorate/v1` document with each kind of cell, comment and label that imports stored in it. */
export const arbitraryV1Design = () =>
  fc.record({ unknown, leftOut }).map((stored) => ({
    ...design,
    apiVersion: 'quorate/v1',
    checks: { ...design.checks, unknown: stored.unknown.flat(), leftOut: stored.leftOut },
  }));
