import path from 'node:path';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

/** The page of React Flow alone that `npm run bench` measures the designer against. */
export default defineConfig({
  root: path.resolve(import.meta.dirname, 'bare-page'),
  base: './',
  plugins: [react()],
  build: { outDir: '../../../dist-bench/bare-page', emptyOutDir: true, target: 'es2022' },
});
