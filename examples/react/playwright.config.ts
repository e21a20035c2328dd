import { defineConfig } from '@playwright/test';

export default defineConfig({
  webServer: { command: 'npx vite --port 5173 --strictPort', port: 5173 },
});
