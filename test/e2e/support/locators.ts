/** Locators for the parts of the site that several tests or benchmarks use. */
import type { Locator, Page } from '@playwright/test';

type Scope = Page | Locator;

export const button = (scope: Scope, name: string | RegExp) =>
  scope.getByRole('button', { name, exact: true });
export const searchBox = (page: Page) => page.getByRole('combobox', { name: 'Search' });
export const searchResults = (page: Page) => page.getByRole('option');

/** The live example with this title, or the first one on the page. */
export const liveExample = (page: Page, title?: string) =>
  page.getByRole('region', { name: title ? `Live example: ${title}` : /^Live example: / }).first();
export const consoleOutput = (scope: Scope) => scope.getByRole('log', { name: 'Output' });
/** Matches once CodeMirror has replaced the server-rendered code. */
export const codeEditor = (scope: Scope) => scope.locator('.cm-content[contenteditable="true"]');
export const typeErrors = (scope: Scope) => scope.locator('.cm-typeError');

/** The summary of an exercise in its lesson. */
export const exerciseCard = (page: Page, title: string) =>
  page.getByRole('region', { name: `Exercise: ${title}`, exact: true });
/** The task, editor and results on an exercise page. */
export const workspace = (page: Page) => page.getByRole('main');
export const taskPane = (page: Page) => page.locator('[data-scrolls-apart]');
export const checkButton = (page: Page) => page.getByRole('button', { name: /^Check/ });
export const continueReading = (page: Page) => page.getByRole('link', { name: 'Continue reading' });
export const results = (page: Page) => page.getByRole('region', { name: 'Results' });
export const verdict = (page: Page) => workspace(page).locator('footer').getByRole('status').first();
/** The pane that explains one test or run. */
export const testResult = (page: Page) => page.getByRole('region', { name: 'Test result' });
export const testResultHeading = (page: Page) => testResult(page).getByRole('heading').first();
/** The editor line that a failure points to. */
export const failingLine = (page: Page) => page.locator('.cm-blamedLine');

export const clusterLab = (page: Page) => page.getByRole('region', { name: 'Cluster lab' });
export const clusterDiagram = (scope: Scope) => scope.getByRole('region', { name: 'Cluster diagram' });
export const clusterHistory = (scope: Scope) => scope.getByRole('region', { name: 'History' });
export const timeField = (scope: Scope) => scope.getByRole('spinbutton', { name: 'Time in milliseconds' });
export const invariant = (scope: Scope, name: string) =>
  scope.getByRole('list', { name: 'Invariants' }).getByText(name);
export const timeSlider = (scope: Scope) => scope.getByRole('slider', { name: 'Time' });
export const sequenceDiagram = (scope: Scope) => scope.getByRole('region', { name: /^Sequence diagram: / });
export const playButton = (scope: Scope) => scope.locator('[data-play]').first();
