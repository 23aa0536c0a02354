import Navbar from '@theme-original/Navbar';
import { PathBar } from '../../components/progress/PathBar.tsx';

export default function NavbarWithPath() {
  return (
    <>
      <Navbar />
      <PathBar />
    </>
  );
}
