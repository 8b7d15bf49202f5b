/** `testing/releases/f5c4fc9/README.md` describes what this release stored. */
import { testStoredPage } from './stored-page.mjs';

await testStoredPage('f5c4fc9', 2);
