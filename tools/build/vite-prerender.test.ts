import { expect, it } from 'vitest';
import { withScript, withStyles } from './vite-prerender.ts';

const built =
  '<head><script type="module" crossorigin src="./assets/index-1.js"></script>' +
  '<link rel="stylesheet" crossorigin href="./assets/app-1.css"></head>';

it('puts the styles into the page, and keeps the links that the program looks for', () => {
  const html = withStyles(built, (file) => `/* ${file} */`, '.dark {}');
  expect(html).toContain('<link rel="stylesheet" disabled crossorigin href="./assets/app-1.css">');
  expect(html).toContain('<style>/* assets/app-1.css */\n.dark {}</style>');
});

it('lets the first look start the program', () => {
  const html = withScript(built, 'assets/first-look-1.js');
  expect(html).toContain(
    '<script defer fetchpriority="high" src="./assets/first-look-1.js" data-program="./index-1.js"></script>',
  );
  expect(html).toContain('<link rel="modulepreload" crossorigin href="./assets/index-1.js">');
  expect(html).not.toContain('type="module"');
});
