import type { Host } from '../model/topology.ts';
import { locationInCell, plainWord } from './words.ts';

export type ListedSize = {
  readonly [Key in 'cpus' | 'memoryGiB' | 'diskGiB' | 'vlan']?: NonNullable<Host[Key]>;
};

/** Whole headers, so that “CPU usage” and “Memory used” do not count. */
const cpuHead =
  /^(?:numberof|num|no)?(?:v?cpus?(?:cores?|count|核数|核心数|数量?|核)?|v?cores?|核数|核心数)$/;
const memoryHead = /^(?:ram|mem|memory|内存)(?:size|大小|容量)?(?:in)?([mg](?:i?b)?)?$/;
const diskHead = /^(?:disk|硬盘|磁盘)(?:size|大小|容量)?(?:in)?(?:([gt])(?:i?b)?)?$/;
const vlanHead = /^vlan(?:id)?$/;
const bothHead =
  /^(?:size|specs?|flavou?r|resources|hardware|v?cpus?(?:ram|mem|memory|内存)|配置|规格|硬件配置|机器配置)$/;

const cpuCell = /^(\d{1,3})(?: ?(v?cpus?|v?cores?|c|核心?)(?![a-z])|(?![a-z\d.]))/;
const memoryCell =
  /^(\d{1,3}(?:[, ]\d{3})|\d{1,7}(?:[.,]\d{1,2})?) ?(?:([mgt])(?:i?b|i)?)?(?: ?(?:ram|内存))?/;
/** Inventories of physical servers count sockets under this header. */
const socketHead = /^(?:numberof|num|no)?cpus?(?:count|数量?)?$/;
const separator = /^[ ,;/+、]*(?=\d)/;
const gibibytes: Readonly<Record<string, number>> = { m: 1 / 1024, g: 1, t: 1024 };

/** The cell with `4.0` as `4`, because scripts write whole numbers that way. */
const plainCell = (cell: string): string =>
  cell
    .normalize('NFKC')
    .trim()
    .replace(/^(\d+)[.,]00?$/, '$1');

/** Whether a column has sizes. A header such as “Size” also needs a cell such as `4C8G`. */
export function isSizeColumn(head: string, cells: readonly string[]): boolean {
  const word = plainWord(head);
  if (cpuHead.test(word) || memoryHead.test(word)) return true;
  // Other cells of such a column can name a datastore or a network, which may decide the verdict.
  if (diskHead.test(word) || vlanHead.test(word))
    return cells.every((cell) => sizeInCell(head, cell) !== undefined);
  return bothHead.test(word) && cells.some((cell) => sizeInCell(head, cell)?.cpus !== undefined);
}

/** The size in a cell, which is empty for an empty cell. Undefined if the cell is ambiguous. */
export function sizeInCell(head: string, cell: string): ListedSize | undefined {
  const word = plainWord(head);
  let rest = locationInCell('zone', plainCell(cell)).toLowerCase();
  if (rest === '') return {};
  if (vlanHead.test(word))
    return /^[1-9]\d{0,3}$/.test(rest) && Number(rest) < 4095 ? { vlan: Number(rest) } : undefined;
  const [isDisk, diskUnit = 'g'] = diskHead.exec(word) ?? [];
  if (isDisk) {
    const [, size, unit = diskUnit] = /^([1-9]\d{0,3}) ?(?:([gt])(?:i?b)?)?$/.exec(rest) ?? [];
    const diskGiB = Number(size) * gibibytes[unit]!;
    return diskGiB >= 8 && diskGiB < 1_000_000 ? { diskGiB } : undefined;
  }
  const [isMemory, headUnit] = memoryHead.exec(word) ?? [];
  const [cpuText = '', count, unit] = (!isMemory && cpuCell.exec(rest)) || [];
  const cpus = unit || cpuHead.test(word) ? Number(count) : Number.NaN;
  if (cpus > 0) rest = rest.slice(cpuText.length).replace(separator, '');
  if (rest === '') return { cpus };
  const [memoryText, digits = '', ownUnit] = memoryCell.exec(rest) ?? [];
  // Under “Size”, `100G` can be a disk, unless it follows the CPUs. A column with an unknown header
  // gets here only if the user has said that it has sizes.
  const isChosen = !cpuHead.test(word) && !bothHead.test(word);
  if (memoryText === undefined || !(isMemory || (ownUnit && (cpus > 0 || isChosen))))
    return undefined;
  const number = Number(digits.replace(/[, ](?=\d{3})/, '').replace(',', '.'));
  // A bare number is GiB up to 256, and MiB from 2,048. In between, it can be either.
  const onlyUnit = number <= 256 ? 'g' : number >= 2048 ? 'm' : '';
  const memory = number * (gibibytes[ownUnit ?? headUnit?.[0] ?? onlyUnit] ?? Number.NaN);
  // In `4C/8G/100G`, the larger amount at the end is the disk.
  const tail = rest.slice(memoryText.length).replace(separator, '');
  const disk = /^(\d{1,5}) ?([gt])b?(?: ?(?:ssd|hdd|disk|硬盘|磁盘))?$/.exec(tail);
  const isWhole =
    tail === '' || (cpus > 0 && disk && Number(disk[1]) * gibibytes[disk[2]!]! > memory);
  if (!isWhole || !(memory > 0.25 && memory < 2048)) return undefined;
  return {
    ...(cpus > 0 && { cpus }),
    memoryGiB: Math.round(memory * 100) / 100,
    ...(disk && { diskGiB: Number(disk[1]) * gibibytes[disk[2]!]! }),
  };
}

/** With more GiB than this for each CPU, a count of up to four CPUs may be one of sockets. */
const mostMemoryPerCore = 8;

/**
 * The size in the cells of one row, and the cells that are ambiguous. Those include cells that
 * disagree, and a bare count that may be one of sockets.
 */
export function sizeInCells(
  cells: readonly (readonly [head: string, cell: string])[],
  isBareMetal = false,
): { readonly size: ListedSize; readonly unclearSizes: readonly string[] } {
  const read = cells.map(([head, cell]) => sizeInCell(head, cell));
  const memory = Math.max(0, ...read.map((size) => size?.memoryGiB ?? 0));
  const agreed = cells.map(([head, cell], at) => {
    const size = read[at];
    const mayBeSockets =
      socketHead.test(plainWord(head)) &&
      /^[1-4]$/.test(plainCell(cell)) &&
      (isBareMetal || memory > Number(plainCell(cell)) * mostMemoryPerCore);
    const agrees = (['cpus', 'memoryGiB', 'diskGiB', 'vlan'] as const).every((key) =>
      read.every((other) => !size?.[key] || (other?.[key] ?? size[key]) === size[key]),
    );
    return agrees && !mayBeSockets ? size : undefined;
  });
  return {
    size: Object.assign({}, ...agreed) as ListedSize,
    unclearSizes: cells.flatMap(([head, cell], at) => (agreed[at] ? [] : `${head}: ${cell}`)),
  };
}
