import { expect, test } from 'vitest';
import { sizeInCell, sizeInCells } from './cell-sizes.ts';

test.each([
  ['CPU', '2C', { cpus: 2 }],
  ['CPU', '4 vCPU', { cpus: 4 }],
  ['vCPU', '4', { cpus: 4 }],
  ['CPUs', '2.0', { cpus: 2 }],
  ['CPUs', '2.5', undefined],
  ['CPU核数', '8核', { cpus: 8 }],
  ['RAM', '8G', { memoryGiB: 8 }],
  ['RAM', '8192 MB', { memoryGiB: 8 }],
  ['Memory', '8 GiB', { memoryGiB: 8 }],
  ['Memory', '8,192', { memoryGiB: 8 }],
  ['Memory (MB)', '1024', { memoryGiB: 1 }],
  ['RAM (GB)', '1,5', { memoryGiB: 1.5 }],
  ['内存', '16Gi', { memoryGiB: 16 }],
  ['配置', '4C8G', { cpus: 4, memoryGiB: 8 }],
  ['规格', '4核8G', { cpus: 4, memoryGiB: 8 }],
  ['规格', '４核 8GB内存', { cpus: 4, memoryGiB: 8 }],
  ['Spec', '2 core, 8G', { cpus: 2, memoryGiB: 8 }],
  ['Spec', '4C/8G/100G', { cpus: 4, memoryGiB: 8, diskGiB: 100 }],
  ['Disk GB', '40', { diskGiB: 40 }],
  ['VLAN', '120', { vlan: 120 }],
  ['Disk', 'root/Winter24!', undefined],
  ['CPU/RAM', '4 vCPU / 16 GB RAM', { cpus: 4, memoryGiB: 16 }],
  ['RAM', 'TBD', {}],
  ['RAM', '8–16 GB', undefined],
  ['RAM', '1024', undefined],
  ['RAM', '2x16G', undefined],
  ['RAM', '>= 8G', undefined],
  ['RAM', '8G+', undefined],
  ['RAM (GB)', '8192', undefined],
  ['RAM (MB)', '8', undefined],
  ['CPU', '2x8', undefined],
  ['CPU', '2+', undefined],
  ['CPU', '0', undefined],
  ['CPU', '250m', undefined],
  ['CPU', '1 x Xeon 4310', undefined],
  ['CPU', '2.4 GHz', undefined],
  ['CPU', '1 x 3G', undefined],
  ['Spec', '4/8', undefined],
  ['Size', '100G', undefined],
  ['Spec', '4C 100G 8G', undefined],
  ['Size', '4 CPUs, 8 GiB*', undefined],
  ['Size', '8 GiB*, 4 CPUs', undefined],
  ['Size', '4 CPUs*, 8 GiB', undefined],
  ['Chosen by the user', '8 GiB', { memoryGiB: 8 }],
  ['Chosen by the user', '8', undefined],
])('%s: %s', (head, cell, size) => {
  expect(sizeInCell(head, cell)).toEqual(size);
});

test('columns that disagree are named, and not read', () => {
  expect(
    sizeInCells([
      ['CPU', '1'],
      ['Cores', '4'],
      ['RAM', '8G'],
    ]),
  ).toEqual({
    size: { memoryGiB: 8 },
    unclearSizes: ['CPU: 1', 'Cores: 4'],
  });
});

test.each([
  ['CPU', '1', '128', false, undefined],
  ['CPUs', '2', '8', true, undefined],
  ['CPU', '1', '2', false, 1],
  ['vCPU', '1', '128', false, 1],
  ['CPU', '2C', '128', true, 2],
  ['CPU', '16', '256', true, 16],
])('%s: %s with %s GiB may count sockets', (head, cell, memory, isBareMetal, cpus) => {
  const { size, unclearSizes } = sizeInCells(
    [
      [head, cell],
      ['RAM (GB)', memory],
    ],
    isBareMetal,
  );
  expect(size).toEqual({ cpus, memoryGiB: Number(memory) });
  expect(unclearSizes).toEqual(cpus ? [] : [`${head}: ${cell}`]);
});

test.each([
  ['8.0', { cpus: 2, memoryGiB: 8 }],
  ['256.0', { memoryGiB: 256 }],
])('“2.0” CPUs with %s GB may count sockets, just as “2” does', (memory, size) => {
  expect(
    sizeInCells(
      [
        ['CPUs', '2.0'],
        ['RAM (GB)', memory],
      ],
      false,
    ).size,
  ).toEqual(size);
});
