/** A position in pixels, from the top left of a figure. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A rectangle in pixels. `x` and `y` are its top left corner. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}
