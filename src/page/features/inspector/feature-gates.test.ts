import { expect, it } from 'vitest';
import { parseGates, printGates } from './feature-gates.ts';

it('can read its own output', () => {
  const gates = { ControlPlaneKubeletLocalMode: false, RootlessControlPlane: true };
  expect(printGates(gates)).toEqual([
    'ControlPlaneKubeletLocalMode=false',
    'RootlessControlPlane=true',
  ]);
  expect(parseGates(printGates(gates))).toEqual(gates);
  expect(printGates(undefined)).toEqual([]);
});

it('accepts a name without a value, and uses the last of equal names', () => {
  expect(parseGates(['One', ' Two=true ', 'Two=false'])).toEqual({ One: true, Two: false });
});

it.each(['', '1st=true', 'Gate=yes', 'Gate=', 'a b', 'Gate=true,Other=true'])(
  'refuses %j',
  (text) => expect(parseGates(['Good=true', text])).toBeUndefined(),
);
