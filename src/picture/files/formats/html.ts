import type { DocFormat } from '../doc-format.ts';
import { drawSvg } from '../draw-svg.ts';
import { htmlPage } from '../html-page.ts';
import { grounds } from '../grounds.ts';

export const htmlFormat: DocFormat = {
  id: 'html',
  extension: 'html',
  mediaType: 'text/html',
  themes: ['light', 'dark', 'both'],
  async write(job) {
    const { title, language, theme, carried, diagram } = job;
    const svg = await drawSvg({ ...job, carried: undefined }, theme);
    const { notes } = diagram;
    const caption = title;
    const content = htmlPage({
      title,
      language,
      theme,
      grounds,
      svg,
      caption,
      carried: carried?.word,
      notes,
    });
    return { content, notes };
  },
};
