// zod/mini is tree-shakeable, so the page loads only the functions that are called.
import * as z from 'zod/mini';

/*
 * Zod can compile its parsers to code at run time, and first tests whether that is allowed. Under a
 * strict content security policy, the browser reports even the test, so it must not run. Every
 * schema imports `z` from here, so that this setting applies before the first schema is created.
 */
z.config({ jitless: true });

export { z };
