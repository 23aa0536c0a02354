/** In the browser, the server's drawing is already in the page and remains until the live diagram has loaded. */
export const renderStaticFigure = (_options: object): string => '';
