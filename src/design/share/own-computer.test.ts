import { expect, it } from 'vitest';
import { isLocalOnlyUrl } from './own-computer.ts';

it.each([
  'http://localhost:4173/',
  'http://127.0.0.1:4173/#quorate1:x',
  'http://127.8.0.3/',
  'http://[::1]:4173/',
  'http://0.0.0.0:8080/',
  'https://quorate.localhost/',
  'http://LOCALHOST./',
  'file:///home/me/index.html',
])('%s works only on the computer of the author', (address) => {
  expect(isLocalOnlyUrl(address)).toBe(true);
});

it.each([
  'https://example.org/localhost/',
  'http://localhost.example.org/',
  'http://10.0.0.5:4173/',
  'http://127.example.org/',
])('%s can work for others', (address) => {
  expect(isLocalOnlyUrl(address)).toBe(false);
});
