import { PDFDocument, StandardFonts } from '@cantoo/pdf-lib';
import { expect, it } from 'vitest';
import { widthOf, wrapToWidth } from './text-size.ts';

const style = { size: 12 };

it('has the widths of Helvetica', async () => {
  const pdf = await PDFDocument.create();
  for (const bold of [false, true]) {
    const font = await pdf.embedFont(bold ? StandardFonts.HelveticaBold : StandardFonts.Helvetica);
    for (let code = 32; code < 127; code += 1) {
      const character = String.fromCharCode(code);
      expect(widthOf(character, { size: 1_000, bold })).toBe(
        Math.round(font.widthOfTextAtSize(character, 1_000)),
      );
    }
  }
});

it.each([
  ['master-1', 60, ['master-1']],
  ['prod-eu-central-1-master', 60, ['prod-eu-', 'central-1-', 'master']],
  ['10.0.0.100:6443', 51, ['10.0.0.', '100:6443']],
  ['abcdefghijklmnop', 40, ['abcdef', 'ghijklm', 'nop']],
  ['可用区丙（备用）', 50, ['可用区丙', '（备用）']],
  ['👩‍💻👩‍💻', 31, ['👩‍💻', '👩‍💻']],
  ['HAProxy、keepalived', 92, ['HAProxy、', 'keepalived']],
  ['  ', 50, []],
])('breaks %j', (text, width, lines) => {
  expect(wrapToWidth(text, width, style)).toEqual(lines);
});
