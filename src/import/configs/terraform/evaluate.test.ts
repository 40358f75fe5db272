import { expect, it } from 'vitest';
import { Evaluator } from './evaluate.ts';
import { parseHcl } from './hcl.ts';
import type { Value } from './values.ts';

const variables = new Map<string, Value>([
  ['n', 3],
  ['zones', ['a', 'b']],
  ['hosts', [new Map([['ip', 'x']]), new Map([['ip', 'y']])]],
]);

it.each<[string, Value]>([
  ['var.n + var.n * 2 - 1', 8],
  ['(var.n + 1) * 2', 8],
  ['10 - var.n - 1', 6],
  ['2 * -var.n', -6],
  ['!(var.n > 2) || var.n % 2 == 1', true],
  ['var.n == 1 ? "one" : var.n == 3 ? "three" : "more"', 'three'],
  ['"m-${var.n + 1}"', 'm-4'],
  ['"${var.zones}"', ['a', 'b']],
  ['format("m-%02d", var.n)', 'm-03'],
  ['element(var.zones, var.n)', 'b'],
  ['var.hosts[*].ip', ['x', 'y']],
  ['var.hosts.*.ip[1]', 'y'],
  ['[for i, zone in var.zones : "${zone}${i}" if i > 0]', ['b1']],
  ['{ for zone in var.zones : zone => upper(zone) }["b"]', 'B'],
  ['cidrhost(cidrsubnet("10.0.0.0/16", 8, var.n), 11)', '10.0.3.11'],
  ['var.hosts[*].ip /* both */', ['x', 'y']],
  ['( # first\n 1 + 2 // then\n) * /* by */ 3', 9],
  ['{\r\n a = 1 # note\r\n b = <<END\r\n}\r\nEND\r\n c = max(1, 2)\r\n}.c', 2],
  ['{\n a = format("%s#", 1) # note\n "b" = max(1, 2)\n c : <<-END\n "\n END\n}.a', '1#'],
  ['{ a = { b = length(var.zones) }, c = [1,\n2] }.a.b', 2],
  // These cannot be evaluated from the files alone.
  ['var.other + 1', undefined],
  ['file("hosts")', undefined],
  ['var.other ? 1 : 3', undefined],
  ['range(100000)', undefined],
])('computes %s', (expression, value) => {
  const { body, wrong } = parseHcl(`x = ${expression}\n`, 'main.tf');
  expect(wrong).toBeUndefined();
  const scope = (name: string): Value => (name === 'var' ? variables : undefined);
  expect(new Evaluator().valueOf(body.attributes.get('x'), scope)).toEqual(value);
});
