import type { CompiledJob, Port } from '../protocol.ts';
import { detectDebugger } from './detect-debugger.ts';
import type { Builtins } from './modules.ts';
import { serve, type Grade } from './serve.ts';

/** The frame's first message contains the order and the port for the answer; later messages are ignored. */
export function listen(builtins?: Builtins, grade?: Grade): void {
  addEventListener(
    'message',
    ({ data }: MessageEvent<{ port: Port; order: CompiledJob }>) =>
      void serve(
        data.port,
        { ...data.order, isDebugging: detectDebugger(data.port, data.order.program) },
        builtins,
        grade,
      ),
    { once: true },
  );
}
