import type { Overlay } from './overlay.ts';
import { pointOn, rowsOf, type Drawing, type Line } from './drawing.ts';
import { hueOf } from './colors.ts';
import type { Layout } from './layout.ts';
import { isFramed, type Box, type Point } from './label-placement.ts';
import type { TimelineModel } from './segments.ts';

/** One path of the picture. What looks the same is one path, so that thousands of messages are few elements. */
export interface Stroke {
  /** Its rule in rows.module.css. */
  readonly look: string;
  readonly tone: string | undefined;
  readonly hue: number | undefined;
  /** For the attribute `d`. */
  readonly path: string;
}

/** Everything in the picture that has no words, in the order in which it is painted. */
export function strokesOf(
  { commands }: Pick<TimelineModel, 'commands'>,
  plan: Layout,
  { sands, bars, syncs, waits, arrows, ticks, marks, room }: Drawing,
  behind?: Overlay,
): readonly Stroke[] {
  const found = new Map<string, Omit<Stroke, 'path'> & { readonly paths: string[] }>();
  const draw = (look: string, path: string, name?: string, tone?: string) => {
    const hue = hueOf(commands, name);
    const key = [look, tone, hue].join(' ');
    const stroke = found.get(key);
    if (stroke) stroke.paths.push(path);
    else found.set(key, { look, tone, hue, paths: [path] });
  };

  const rows = rowsOf(plan);
  const { isDown, scenes, folds, open } = plan;
  const span = ({ start, size }: { readonly start: number; readonly size: number }): Box =>
    isDown ? { ...rows, y: start, height: size } : { ...rows, x: start, width: size };
  if (!isDown && scenes.length > 1)
    draw('scene', boxOf({ ...span(scenes[open]!), y: 0, height: rows.y + rows.height }));
  for (const fold of folds) if (fold.isSilent && fold.size >= 8) draw('silence', boxOf(span(fold)));
  for (const line of behind?.arrows ?? []) draw('behind', lineOf(line));
  for (const box of behind?.bars ?? []) draw('behind', boxOf(box));
  for (const { top, foot, hue } of sands) {
    draw('sand', `${through([foot[0], ...top, foot[1]])}Z`, hue);
    draw('edge', through(top), hue);
  }
  for (const { spell, box, ...line } of bars) {
    const { role, term } = spell.head;
    const look = role === 'leads' || role === 'stands' ? role : 'is';
    draw(
      box ? look : spell.status,
      box ? boxOf(box) : lineOf(line),
      term === undefined ? undefined : `term ${term}`,
    );
  }
  for (const line of syncs) draw('sync', lineOf(line));
  for (const { request, ...line } of waits)
    draw(request.answered === Infinity ? 'never' : 'waits', lineOf(line));
  for (const { arrow, isOpen, isNear, ...line } of arrows) {
    const { tone, hue, isLost } = arrow;
    const look = isNear ? 'near' : 'far';
    if (isLost) draw(`${look}Lost`, lineOf(line));
    else draw(look, lineOf(line), hue, tone);
    if (isOpen || isNear)
      if (isLost) draw('cross', crossOf(line.to, 5));
      else draw('tip', tipOf(line), hue, tone);
  }
  for (const { hue, isGone, ...box } of ticks) draw('tick', boxOf(box), hue, isGone ? 'no' : undefined);
  for (const { turn, ...at } of marks)
    if (turn.node === null)
      draw(
        'links',
        isDown ? `M0 ${whole(at.y)}h${whole(rows.width)}` : `M${whole(at.x)} ${rows.y}v${rows.height}`,
        undefined,
        turn.isBad ? 'no' : 'yes',
      );
    else if (turn.isBad) draw('fails', crossOf(at, 8));
    else draw('returns', `M${whole(at.x)} ${whole(at.y)}h0`);
  for (const label of room.labels)
    if (isFramed(label))
      draw('frame', (label.kind === 'asks' ? pillOf : boxOf)(label), label.hue, label.tone);
  return [...found.values()].map(({ paths, ...stroke }) => ({ ...stroke, path: paths.join('') }));
}

/** Half a pixel cannot be seen, and would double the length of a lesson’s page. */
const whole = Math.round;

const through = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${whole(x)} ${whole(y)}`).join('L')}`;

export const lineOf = ({ from, to }: Line): string => through([from, to]);

const boxOf = ({ x, y, width, height }: Box): string =>
  `M${whole(x)} ${whole(y)}h${whole(width)}v${whole(height)}h${-whole(width)}z`;

/** A box with round ends. */
function pillOf({ x, y, width, height }: Box): string {
  const [half, straight] = [whole(height / 2), whole(width - height)];
  const end = (down: number) => `a${half} ${half} 0 0 1 0 ${down}`;
  return `M${whole(x) + half} ${whole(y)}h${straight}${end(2 * half)}h${-straight}${end(-2 * half)}z`;
}

const crossOf = ({ x, y }: Point, half: number): string =>
  `M${whole(x - half)} ${whole(y - half)}l${2 * half} ${2 * half}m0 ${-2 * half}l${-2 * half} ${2 * half}`;

/** The head of an arrow. */
function tipOf(line: Line): string {
  const { from, to } = line;
  const [x, y] = [to.x - from.x, to.y - from.y];
  const long = Math.sqrt(x * x + y * y) || 1;
  const back = pointOn(line, 1 - Math.min(1, 9 / long));
  const side = { x: (-y / long) * 4.2, y: (x / long) * 4.2 };
  return `${through([to, { x: back.x + side.x, y: back.y + side.y }, { x: back.x - side.x, y: back.y - side.y }])}Z`;
}
