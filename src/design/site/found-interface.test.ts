import { expect, it } from 'vitest';
import { hasPlaceholderInterface, interfaceComments } from './found-interface.ts';

it.each([
  [interfaceComments.open, true],
  ['install.sh replaces eth0 with the interface of this host.', true],
  [interfaceComments.found, false],
])('reads the comment “%s”, also in files of earlier versions', (comment, isOpen) => {
  expect(hasPlaceholderInterface(`! ${comment}\ninterface eth0\n`)).toBe(isOpen);
});
