import { Component, type ReactNode } from 'react';
import { Notice } from './Notice.tsx';

interface BoundaryProps {
  /** The data that the children show. The boundary resets when it changes. */
  readonly of: unknown;
  /** The message to show if rendering fails. */
  readonly sentence: string;
  readonly children: ReactNode;
}

/**
 * Wraps components that show data from a program, a link or storage. Invalid data must not crash the page,
 * because the learner needs the rest of the page to remove it.
 */
export class Boundary extends Component<BoundaryProps, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override componentDidUpdate(before: BoundaryProps) {
    if (this.state.failed && before.of !== this.props.of) this.setState({ failed: false });
  }

  override render() {
    const { sentence, children } = this.props;
    return this.state.failed ? <Notice role="alert">{sentence}</Notice> : children;
  }
}
