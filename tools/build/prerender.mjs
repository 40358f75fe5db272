/** Prints the pages of a first visit as JSON. `vite-prerender.ts` runs it with the built module. */
import { pathToFileURL } from 'node:url';

const { prerender } = await import(pathToFileURL(process.argv[2] ?? '').href);
process.stdout.write(JSON.stringify(await prerender()));
