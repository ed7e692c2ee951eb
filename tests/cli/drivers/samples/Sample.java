// Detectors for drivers_test.py, which describes them. The samples in the other languages are the same.

import java.util.ArrayDeque;

public class Sample {
  static String kind;
  static long questions;

  final ArrayDeque<Double> arrivals = new ArrayDeque<>();
  final double timeout;
  boolean suspected;

  Sample(double timeout) {
    this.timeout = timeout;
  }

  static double reading(double now) {
    return kind.startsWith("Real") ? System.nanoTime() / 1e9 : now;
  }

  void heartbeat(double now) {
    if (kind.equals("FailingHeartbeat") && FlatlineDriver.number == 50) throw new ArithmeticException("out of order");
    arrivals.add(reading(now));
    if (arrivals.size() > 101) arrivals.remove();
    if (FlatlineDriver.number % 500 == 0) System.out.println("questions " + questions);
  }

  double silence(double now) {
    questions++;
    return reading(now) - arrivals.getLast();
  }

  boolean isAvailable(double now) {
    double silence = silence(now);
    if (kind.equals("FailingQuestion") && FlatlineDriver.number == 50 && silence > 1)
      throw new ArithmeticException("out of order");
    suspected = silence > timeout || kind.equals("Latching") && suspected;
    return !suspected;
  }

  double level(double now) {
    double silence = silence(now), gaps = arrivals.size() - 1, span = arrivals.getLast() - arrivals.getFirst();
    if (kind.endsWith("Phi")) return gaps >= 2 ? silence * gaps / span / Math.log(10) : 0;
    if (kind.equals("NanAtFirst")) return silence > 0.25 ? silence : Double.NaN;
    if (kind.equals("Nan")) return FlatlineDriver.number >= 3 && silence <= 2.01 ? silence : Double.NaN;
    if (FlatlineDriver.number >= 3 && silence > 2.01) throw new ArithmeticException("too far");
    return FlatlineDriver.number >= 3 ? silence : 0;
  }

  public static void main(String[] arguments) throws Exception {
    kind = arguments[0];
    long unit = FlatlineDriver.NANOSECONDS;
    FlatlineDriver.Heartbeat<Sample> inSeconds = (one, now) -> one.heartbeat(now / 1e9);
    if (kind.equals("Whole"))
      FlatlineDriver.yesOrNo(FlatlineDriver.MILLISECONDS, Sample::new, Sample::heartbeat, Sample::isAvailable);
    else if (kind.matches(".*Phi|Nan.*|Raising"))
      FlatlineDriver.level(unit, () -> new Sample(0), inSeconds, (one, now) -> one.level(now / 1e9));
    else
      FlatlineDriver.yesOrNo(unit, Sample::new, inSeconds, (one, now) -> one.isAvailable(now / 1e9));
  }
}
