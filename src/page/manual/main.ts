/** Runs on each page of the manual before the first paint. The pages also work without it. */
import { applyTheme, readEarlyPreferences } from '../platform/first-look/early-preferences.ts';

const showTheme = (): void => void applyTheme(readEarlyPreferences());
showTheme();
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', showTheme);

// In a low window, the list of pages scrolls to the open page.
addEventListener('DOMContentLoaded', () => {
  const link = document.querySelector<HTMLElement>('[aria-current]');
  const list = link?.closest('nav');
  if (link && list) list.scrollTop = link.offsetTop - list.clientHeight * 0.75;
});
