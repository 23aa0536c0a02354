import { Component, type ReactNode } from 'react';
import { Notice } from './Notice.tsx';

interface BoundaryProps {
  /** What the children show. They are tried again when it is replaced. */
  readonly of: unknown;
  /** Takes their place if they cannot show it. */
  readonly sentence: string;
  readonly children: ReactNode;
}

/**
 * Stands around whatever shows data of a program, a link or an earlier visit. Data that makes no sense must not take the page with it: the
 * learner needs the rest to get rid of it.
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
