import { expect, it } from 'vitest';
import { abbreviateNameList } from './names.ts';

it.each([
  ['worker-8 worker-9 worker-10 worker-11', 'worker-8 … worker-11'],
  ['zone-a zone-b zone-c zone-d', 'zone-a … zone-d'],
  ['web-1 db-1 gpu-7 web-9', 'web-1, db-1, …'],
  ['web-1 web-2 web-3 web-9', 'web-1, web-2, …'],
  ['n1-web n2-db n3-gpu n4-web', 'n1-web, n2-db, …'],
  ['n1.lan n2.lan n3.lan n4.lan', 'n1.lan … n4.lan'],
  ['web-a web-b-db web-c web-d', 'web-a, web-b-db, …'],
  ['rack-a1 rack-b rack-c rack-d', 'rack-a1, rack-b, …'],
])('shortens %s to %s', (names, expected) => {
  expect(abbreviateNameList(names.split(' '), ', ')).toBe(expected);
});
