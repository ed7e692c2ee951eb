// Runs a failure detector for `flatline --program`. Copy this file; it needs Java 11 and nothing else. Write Main.java:
//
//     public class Main {
//       public static void main(String[] args) throws Exception {
//         FlatlineDriver.yesOrNo(FlatlineDriver.MILLISECONDS, Mine::new, Mine::heartbeat, Mine::isAvailable);
//       }
//     }
//
//     javac -d classes *.java
//     flatline sweep s.json --program 'mine=java -cp classes Main' --axis mine.setting=1,2,4
//
// yesOrNo makes a detector for each setting. With level(unit, Mine::new, Mine::heartbeat, Mine::phi) one detector
// serves all settings. They are thresholds, and it suspects from that level on. The time is a long in the unit that you
// name. For seconds, take NANOSECONDS and (mine, now) -> mine.heartbeat(now / 1e9). A detector that reads a Clock needs
// one that your functions set. The driver finds each deadline to a microsecond by asking at trial times, so a question
// must not change the detector.

import java.io.*;
import java.math.BigDecimal;
import java.util.*;
import java.util.function.*;

public final class FlatlineDriver {
  public static final long NANOSECONDS = 1, MICROSECONDS = 1_000, MILLISECONDS = 1_000_000;
  /** The sender's number of the latest heartbeat. */
  public static long number;

  // Trust after a day of silence counts as `never`. Times are in nanoseconds.
  private static final long SECOND = 1000 * MILLISECONDS, HORIZON = 86_400 * SECOND;
  private static final double SUSPECTS = Double.POSITIVE_INFINITY;
  private static boolean hasWarned;

  public interface Heartbeat<D> { void at(D detector, long now) throws Exception; }
  public interface IsAvailable<D> { boolean at(D detector, long now) throws Exception; }
  public interface Level<D> { double at(D detector, long now) throws Exception; }
  private interface Excess { double at(long step) throws Exception; }

  public static <D> void yesOrNo(long unit, DoubleFunction<D> make, Heartbeat<D> heartbeat, IsAvailable<D> isAvailable)
      throws Exception {
    serve(unit, false, make, heartbeat, (detector, now) -> isAvailable.at(detector, now) ? -SUSPECTS : SUSPECTS);
  }

  public static <D> void level(long unit, Supplier<D> make, Heartbeat<D> heartbeat, Level<D> level) throws Exception {
    serve(unit, true, setting -> make.get(), heartbeat, level);
  }

  // The first of the steps 0 to `last` whose excess is not below 0, else last + 1. It gallops from the guess, then
  // bisects. The first few trials aim along the line through the last two, which finds a smooth level at once.
  private static long firstStep(Excess excess, long guess, long last) throws Exception {
    long low = -1, high = last + 1, at = Math.min(guess, last), stride = 1, aims = 6, before = 0;
    for (double was = Double.NaN; high - low > 1;) {
      double over = excess.at(at), aim = at - over * (at - before) / (over - was);
      if (over < 0) low = at;
      else high = at;
      before = at;
      was = over;
      if (low < aim && aim <= Math.min(high, 2 * at) && aims-- > 0) {
        at = Math.min((long) Math.ceil(aim), high - 1);
      } else {
        at = high > last ? Math.min(low + stride, last) : low < 0 ? Math.max(high - stride, 0) : (low + high) / 2;
        stride = Math.min(8 * stride, at + 1);
      }
    }
    return high;
  }

  // The steps until the level exceeds its threshold by 0 or more. The search starts from waits[i], and renews it.
  private static long findWait(Excess excess, long[] waits, int i, long last) throws Exception {
    Map<Long, Exception> unclear = new HashMap<>();
    long guess = waits[i], wait = waits[i] = firstStep(step -> {
      try { // A level may throw or be NaN far beyond its threshold. Then the search looks earlier.
        double over = excess.at(step);
        if (Double.isNaN(over)) unclear.put(step, null);
        return over;
      } catch (Exception error) {
        if (!hasWarned) System.err.println("at a trial time the detector threw " + error);
        hasWarned = true;
        unclear.put(step, error);
        return Double.NaN;
      }
    }, guess, last);
    if (unclear.get(wait) != null) throw unclear.get(wait);
    if (unclear.containsKey(wait)) // NaN is no suspicion.
      return firstStep(step -> excess.at(step) >= 0 ? SUSPECTS : -SUSPECTS, last, last);
    if (guess == 0 && wait > 0 && excess.at(wait - 1) >= 0)
      throw new IllegalStateException("the detector took back an answer: a question must not change it");
    return wait;
  }

  // Whether silence raises suspicion. The later time is asked first, so that a real clock shows no rise.
  private static <D> boolean followsTime(Level<D> level, D detector, double setting, long now, long unit) {
    for (long[] gap : new long[][] {{2 * SECOND, 0}, {HORIZON, 0}, {365 * HORIZON, -SECOND}}) {
      try {
        double late = level.at(detector, (now + gap[0]) / unit), early = level.at(detector, (now + gap[1]) / unit);
        if (Double.isNaN(late) ? Double.isFinite(early) : late > Math.min(0, setting) && !(late <= early)) return true;
      } catch (Exception error) { // It answered at other times.
        return true;
      }
    }
    return false;
  }

  // Refuses a detector that ignores the driver's time. One that is still learning gets more heartbeats.
  private static <D> void checkClock(List<D> detectors, double[] settings, Heartbeat<D> heartbeat, Level<D> level,
                                     long now, long unit) throws Exception {
    for (int beat = 0; beat < 20_000; beat++) {
      for (int i = 0; beat % 100 == 0 && i < settings.length; i++)
        if (followsTime(level, detectors.get(i % detectors.size()), settings[i], now, unit)) return;
      now += SECOND + beat % 7 * MILLISECONDS;
      number++;
      for (D detector : detectors) heartbeat.at(detector, now / unit);
    }
    throw new IllegalStateException(
        "no silence changes the detector's answer: it must use `now`, not a real clock or a timer");
  }

  private static <D> void serve(long unit, boolean isLevel, DoubleFunction<D> make, Heartbeat<D> heartbeat,
                                Level<D> level) throws Exception {
    System.setOut(System.err); // What the detector prints goes to stderr.
    long step = Math.max(unit, MICROSECONDS), last = HORIZON / step, now = 0;
    List<D> detectors = new ArrayList<>();
    double[] settings = {};
    long[] waits = {};
    var answers = new BufferedWriter(new OutputStreamWriter(new FileOutputStream(FileDescriptor.out)));
    try (var lines = new BufferedReader(new InputStreamReader(System.in))) {
      for (String line; (line = lines.readLine()) != null;) {
        String[] words = line.split(" ");
        if (words[0].equals("start")) {
          if (isLevel && line.equals("start 0"))
            throw new IllegalArgumentException("a level needs a threshold: give NAME.setting with --axis or --set");
          settings = Arrays.stream(words).skip(1).mapToDouble(Double::parseDouble).toArray();
          waits = new long[settings.length];
          now = 0;
          detectors.clear();
          for (int i = 0; i < (isLevel ? 1 : settings.length); i++) detectors.add(make.apply(settings[i]));
          continue;
        }
        now = Long.parseLong(words[1].replace(".", ""));
        long start = now - now % unit;
        long middle = start + step / 2; // In the middle of a step no rounding decides the answer.
        number = Long.parseLong(words[2]);
        for (D detector : detectors) heartbeat.at(detector, now / unit);
        StringJoiner answer = new StringJoiner(" ", "", "\n");
        for (int i = 0; i < settings.length; i++) {
          D detector = detectors.get(isLevel ? 0 : i);
          double setting = settings[i];
          long wait = findWait(steps -> level.at(detector, (middle + steps * step) / unit) - setting, waits, i, last);
          long deadline = Math.max(now, start + wait * step); // No formatter writes it, so no locale matters.
          answer.add(wait > last ? "never" : BigDecimal.valueOf(deadline, 9).toPlainString());
        }
        answers.write(answer.toString());
      }
      if (now > 0) checkClock(detectors, settings, heartbeat, level, now, unit);
    } catch (Exception | Error error) {
      error.printStackTrace();
      System.err.println(error); // flatline shows the last lines.
      answers.flush();
      System.exit(1);
    }
    answers.flush();
    System.exit(0); // A thread of the detector must not keep the process alive.
  }
}
