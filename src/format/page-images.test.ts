import { expect, it } from 'vitest';
import { asciidocImage, asciidocLink, asciidocTable } from './asciidoc.ts';
import { hugoFigure } from './hugo.ts';
import { markdownImage } from './markdown.ts';

const file = 'pictures/my (1):#?%.svg';
const url = 'pictures/my%20%281%29%3A%23%3F%25.svg';
const text = 'a-b "c" `d` ](x) {e} >}}\n-- f...';

it('shows pictures in Markdown', () => {
  expect(markdownImage(file, text)).toBe(
    `![a-b "c" \\\`d\\\` &#93;(x) &#123;e&#125; &gt;&#125;&#125; -- f...](${url})`,
  );
});

it('shows pictures in Hugo', () => {
  expect(hugoFigure(file, text)).toBe(
    `{{< figure src="${url}" alt=\`a-b "c" 'd' ](x) {e} >}} -- f...\` >}}`,
  );
});

it('shows pictures in AsciiDoc', () => {
  expect(asciidocImage(file, text)).toBe(
    `image::pictures/my (1)%3A%23%3F%25.svg["a-b &#34;c&#34; &#96;d&#96; &#93;&#40;x&#41; &#123;e&#125; &#62;&#125;&#125; &#45;&#45; f&#46;&#46;."]`,
  );
});

it('links to a design in AsciiDoc, where its address keeps every sign', () => {
  expect(asciidocLink('Open [it]', 'https://host/#quorate1:a__b--c')).toBe(
    'link:++https://host/#quorate1:a__b--c++[Open &#91;it&#93;]',
  );
});

it('writes tables in AsciiDoc, where no cell can start another', () => {
  expect(asciidocTable(['Host', 'Runs'], [['a|b', '']])).toBe(
    ['[%header]', '|===', '|Host |Runs', '', '|a&#124;b |', '|==='].join('\n'),
  );
});
